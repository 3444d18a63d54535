# The methods that `OrderedDict` adds to a dict.
class _Dict:
    def __init__(self, items: dict) -> None:
        self.items = items

    def move_to_end(self, key: object, last: bool = True) -> None:
        value = self.items.pop(key)
        if last:
            self.items[key] = value
        else:
            pairs = [(key, value), *self.items.items()]
            self.items.clear()
            self.items.update(pairs)

    def popitem(self, last: bool = True) -> tuple:
        if last or not self.items:
            return self.items.popitem()
        key = next(iter(self.items))
        return key, self.items.pop(key)


def extend(value: object) -> object:
    return _Dict(value) if isinstance(value, dict) else value
