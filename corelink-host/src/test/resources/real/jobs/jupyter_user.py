"""Does what JupyterLab does for a user: jupyter_user.py ACTION NOTEBOOK [ARGUMENT]."""
import json
import sys
import uuid
from urllib.request import Request, urlopen

import websocket

action, path, *argument = sys.argv[1:]


def api(method, resource, **body):
    request = Request(f"http://127.0.0.1:8888/api/{resource}?token=test", json.dumps(body).encode(), method=method)
    with urlopen(request) as response:
        return json.loads(response.read() or "null")


def execute(kernel, code):
    channel = websocket.create_connection(f"ws://127.0.0.1:8888/api/kernels/{kernel}/channels?token=test", timeout=180)
    header = {"msg_id": str(uuid.uuid4()), "msg_type": "execute_request", "version": "5.3"}
    # By default, a failing or interrupted cell cancels the requests that arrive right after it.
    content = {"code": code, "silent": False, "stop_on_error": False}
    channel.send(json.dumps({"channel": "shell", "header": header, "parent_header": {}, "metadata": {}, "content": content}))
    while json.loads(channel.recv())["msg_type"] != "execute_input":
        pass


if action == "create":
    api("PUT", f"contents/{path}", type="notebook", content={"cells": [], "metadata": {}, "nbformat": 4, "nbformat_minor": 5})
session = api("POST", "sessions", path=path, name=path, type="notebook", kernel={"name": "python3"})
if action == "execute":
    execute(session["kernel"]["id"], argument[0])
elif action == "rename":
    api("PATCH", f"contents/{path}", path=argument[0])
    api("PATCH", f"sessions/{session['id']}", path=argument[0], name=argument[0])
elif action == "shutdown":
    api("DELETE", f"sessions/{session['id']}")
elif action in ("interrupt", "restart"):
    api("POST", f"kernels/{session['kernel']['id']}/{action}")
