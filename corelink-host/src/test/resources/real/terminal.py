"""terminal.py COMMAND STOP PASSWORD...: runs a command in a terminal, types the passwords in turn, and agrees to every question.

It presses Ctrl-C right after the text STOP, unless that is empty, and when it has no password left.
"""
import os
import pty
import re
import signal
import sys
import time

command, stop, *passwords = sys.argv[1:]
pid, terminal = pty.fork()
if pid == 0:
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    os.execvp("bash", ["bash", "-c", command])
unanswered = ""
while True:
    try:
        text = os.read(terminal, 4096).decode(errors="replace").replace("\r", "")
    except OSError:
        break
    print(text, end="", flush=True)
    unanswered += text
    if stop and stop in unanswered:
        keys, stop = "\x03", ""
    elif re.search(r"(\[y/N\]|fingerprint\]\)\?) $", unanswered):
        keys = "yes\n"
    elif re.search(r"(?i)pass(word|phrase)[^\n]*: $", unanswered):
        keys = passwords.pop(0) + "\n" if passwords else "\x03"
    else:
        continue
    time.sleep(0.02 if keys == "\x03" else 0.5)
    os.write(terminal, keys.encode())
    unanswered = ""
sys.exit(os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]))
