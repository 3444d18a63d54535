# Turns the local variables of a library file into an object that works like a module.
def _sim_module(name: str, variables: dict) -> object:
    module = type(name, (), {})()
    for key, value in variables.items():
        setattr(module, key, value)
    # A name such as `functools` may also be a variable of the program, which keeps its own attributes.
    module._if_module = lambda value, type=type: module if type(value).__name__ == "module" else value
    return module
