"""A training that the driver doesn't list. The stand-in GPU's device file leads nowhere, so it can only be opened as a path."""
import os
import time

os.open("/dev/nvidia0", os.O_PATH)
time.sleep(10)
with open("trained", "a") as file:
    file.write("finetune.py\n")
