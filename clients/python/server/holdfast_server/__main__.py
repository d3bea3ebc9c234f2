"""`python -m holdfast_server` is the command `holdfast`, also where pip's scripts are not on the PATH."""
from . import main

main()
