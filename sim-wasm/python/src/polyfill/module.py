# Turns the local variables of a file into an object that works like a module.
def _sim_py_module(name: str, variables: dict) -> object:
    module = type(name.replace(".", "_"), (), {"_sim_is_module": True})()
    for key, value in variables.items():
        setattr(module, key, value)
    if "." in name:
        setattr(module, name.split(".")[-1], module)

    # A name such as `functools` may also be a variable of the program, which keeps its own attributes.
    def if_module(value: object, type: type = type, hasattr: object = hasattr) -> object:
        return module if value is module or type(value).__name__ == "module" or hasattr(value, "_sim_is_module") else value

    module._if_module = if_module
    return module
