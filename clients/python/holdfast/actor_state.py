"""The released names of what is now in actors.values and actors.state_forms."""
from .actors.state_forms import restore as restore, state_of as state_of
from .actors.values import DEEPEST as DEEPEST, attributes as attributes
