"""The released names of what is now in actors.data."""
from .actors.data.state_forms import restore as restore, state_of as state_of
from .actors.data.values import DEEPEST as DEEPEST, attributes as attributes
