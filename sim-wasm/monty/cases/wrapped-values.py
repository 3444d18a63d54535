# Tests the patch `wrapped-values`. CPython has real subclasses instead, so it fails these assertions.
import json


class Wrapper:
    def __init__(self, value):
        self.__value__ = value


assert json.dumps([Wrapper({'key': Wrapper('text')})]) == '[{"key": "text"}]'
assert '-'.join([Wrapper('a'), 'b']) == 'a-b'
