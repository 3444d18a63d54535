# A list whose items are also in the field `data`.
from typing import Any


class UserList(list):
    _sim_data: list

    def __init__(self, items: Any = None) -> None:
        super().__init__(items or ())
        self.data = self._sim_data
