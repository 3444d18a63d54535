# Tests the patch `texts-of-assertions`. CPython 3.12 passes these assertions too.
texts = []
count = 1
try:
    assert count == 2
except AssertionError as error:
    texts.append(str(error))
try:
    assert count == 2, 'too few'
except AssertionError as error:
    texts.append(str(error))
assert texts == ['', 'too few']
