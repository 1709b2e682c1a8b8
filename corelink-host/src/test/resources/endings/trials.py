"""trials.py STYLE COMMAND...: runs the command three times, and deals with SIGTERM in one of the ways that people's scripts do."""
import signal
import subprocess
import sys
import time

style, *command = sys.argv[1:]
stopping = []
child = None


def on_sigterm(*_):
    stopping.append(True)
    if style == "forwards":
        child.terminate()
    elif style == "raises":
        sys.exit(143)


if style != "dies":
    signal.signal(signal.SIGTERM, on_sigterm)
for trial in range(3):
    if stopping and style != "continues":
        break
    if style == "raises":
        subprocess.run(command)
        continue
    child = subprocess.Popen(command)
    while style == "polls" and child.poll() is None:
        time.sleep(0.1)
    child.wait()
if style == "saves":
    subprocess.run([sys.executable, "upload.py"])
