"""The name under which pickles of version 0.5 have the mark."""
from .data.formerly import Formerly as Formerly
