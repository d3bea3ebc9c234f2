import logging
import os
import sys

logging.getLogger("holdfast").addHandler(logging.NullHandler())  # tests break connections all the time
if "HOLDFAST_TEST_PACKAGES" in os.environ:  # a folder with a package of others, such as numpy
    sys.path.insert(1, os.environ["HOLDFAST_TEST_PACKAGES"])
