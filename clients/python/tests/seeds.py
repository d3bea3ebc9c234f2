"""Seeds are fixed, so that a build tests the same every time. HOLDFAST_SEED is added to them."""
import os

SEED = 1 + int(os.environ.get("HOLDFAST_SEED", "0"))
