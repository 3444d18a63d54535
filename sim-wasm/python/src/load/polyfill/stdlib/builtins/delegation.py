# Lets `yield from` use all methods of an iterator that is an instance, as PEP 380 defines it. The interpreter only calls its `__next__`.
def _delegate(items: Any) -> Iterator:
    iterator = iter(items)
    # The interpreter's own classes show no special methods.
    return _forward(iterator) if hasattr(type(iterator), "__next__") else iterator


def _forward(iterator: Any) -> Generator:
    resume: Callable = next
    argument = iterator
    while True:
        try:
            item = resume(argument)
        except StopIteration as stop:
            return stop.value
        try:
            sent = yield item
        except GeneratorExit:
            if hasattr(iterator, "close"):
                iterator.close()
            raise
        except BaseException as error:
            if not hasattr(iterator, "throw"):
                raise
            resume = iterator.throw
            argument = error
        else:
            resume = next if sent is None else iterator.send
            argument = iterator if sent is None else sent
