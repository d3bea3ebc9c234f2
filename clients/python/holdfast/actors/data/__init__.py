"""Converts between the values of a program and stored data. It knows no actor, worker or kit."""
