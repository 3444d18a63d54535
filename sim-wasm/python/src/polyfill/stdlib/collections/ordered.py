# A dict already keeps its order, so it serves as `OrderedDict`, and messages and views can hold it.
OrderedDict = dict
