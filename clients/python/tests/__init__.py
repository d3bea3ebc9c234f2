import logging

logging.getLogger("holdfast").addHandler(logging.NullHandler())  # tests break connections all the time
