# Tests the patch `test-operands-once`. CPython 3.12 passes these assertions too.
tested = []


class Flag:
    def __init__(self, name, value):
        self.name, self.value = name, value

    def __bool__(self):
        tested.append(self.name)
        return self.value


on, off = Flag('on', True), Flag('off', False)
if on or off:
    tested.append('first')
if (off and on) or not off:
    tested.append('second')
assert tested == ['on', 'first', 'off', 'off', 'second']
