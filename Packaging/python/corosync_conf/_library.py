"""The functions of corosync_conf.h, and the conversion of their arguments and results."""

from __future__ import annotations

import ctypes
import json
import os
from ctypes import POINTER, c_bool, c_char_p, c_int, c_size_t, c_void_p
from typing import Any, Callable

from ._errors import Error, InvalidArgumentError, NotFoundError, RefusedError, TooLargeError
from ._findings import decode_findings

_SONAME = "libcorosync-conf.so.1"
_ERRORS = {1: InvalidArgumentError, 2: TooLargeError, 3: NotFoundError, 4: RefusedError}
_FILE_ERROR = 5


def _load() -> ctypes.CDLL:
    """Loads the library of the wheel, or else that of the system."""
    bundled = os.path.join(os.path.dirname(os.path.abspath(__file__)), _SONAME)
    try:
        return ctypes.CDLL(bundled if os.path.exists(bundled) else _SONAME)
    except OSError as error:
        raise ImportError(f"corosync_conf can't load its library: {error}") from error


_library = _load()
_Result = POINTER(c_void_p)
_Length = POINTER(c_size_t)
_Strings = POINTER(c_char_p)


def _function(name: str, result: Any, *parameters: Any) -> Callable[..., Any]:
    function = _library[f"corosync_conf_{name}"]
    function.restype = result
    function.argtypes = parameters
    return function


parse = _function("parse", c_int, c_char_p, c_size_t, c_char_p, _Result, _Result)
create = _function("create", c_int, c_char_p, c_char_p, _Result, _Result)
free = _function("free", None, c_void_p)
print_ = _function("print", c_int, c_void_p, _Result, _Length, _Result)
save = _function("save", c_int, c_void_p, c_char_p, _Result)
get = _function("get", c_int, c_void_p, c_char_p, _Result, _Length, _Result)
change = _function("change", c_int, c_void_p, _Strings, _Strings, c_size_t, POINTER(c_bool), _Result)
apply = _function("apply", c_int, c_void_p, c_char_p, c_char_p, POINTER(c_bool), _Result)
keep_config_version = _function("keep_config_version", c_int, c_void_p, c_bool, _Result)
set_profile = _function("set_profile", c_int, c_void_p, c_char_p, _Result)
keys = _function("keys", c_int, c_void_p, _Result, _Result)
cluster = _function("cluster", c_int, c_void_p, _Result, _Result)
show = _function("show", c_int, c_void_p, _Result, _Result)
lint = _function("lint", c_int, c_void_p, c_char_p, _Result, _Result)
diff = _function("diff", c_int, c_void_p, c_char_p, c_void_p, c_char_p, _Result, _Result)
_text_free = _function("text_free", None, c_void_p)
_error_message = _function("error_message", c_char_p, c_void_p)
_error_findings = _function("error_findings", c_char_p, c_void_p)
_error_errno = _function("error_errno", c_int, c_void_p)
_error_free = _function("error_free", None, c_void_p)


def call(function: Callable[..., int], *arguments: object) -> None:
    """Calls a function with a place for its error as the last argument, and raises that error."""
    error = c_void_p()
    status = function(*arguments, error)
    if status == 0:
        return
    try:
        message = _error_message(error).decode()
        findings = decode_findings(_error_findings(error))
        errno = _error_errno(error)
    finally:
        _error_free(error)
    if status == _FILE_ERROR:
        # Given an errno, OSError makes an instance of the subclass for it.
        raise OSError(errno, message) if errno else OSError(message)
    raise _ERRORS.get(status, Error)(message, findings)


def call_for_bytes(function: Callable[..., int], *arguments: object) -> bytes:
    """Calls a function that returns a text and its length."""
    text = c_void_p()
    length = c_size_t()
    try:
        call(function, *arguments, text, length)
        return ctypes.string_at(text, length.value)
    finally:
        _text_free(text)


def call_for_json(function: Callable[..., int], *arguments: object) -> bytes:
    """Calls a function that returns a text without NUL."""
    text = c_void_p()
    try:
        call(function, *arguments, text)
        return ctypes.string_at(text)
    finally:
        _text_free(text)


def string(text: str, name: str) -> bytes:
    """Encodes a string argument. The library rejects the bytes of a lone surrogate."""
    if not isinstance(text, str):
        raise TypeError(f"the {name} must be str, not {type(text).__name__}")
    if "\0" in text:
        raise InvalidArgumentError(f"the {name} contains a NUL character")
    return text.encode("utf-8", "surrogatepass")


def json_argument(value: object) -> bytes:
    """Encodes a result of Converter; the library checks its members and their types."""
    return json.dumps(value, separators=(",", ":")).encode()
