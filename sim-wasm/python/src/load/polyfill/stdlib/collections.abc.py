# The classes of this module are in the folder of the same name.
