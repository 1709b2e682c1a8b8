"""upload.py [gpu]: waits for the checkpoint, and takes some seconds to upload it. It fails if its output goes away."""
import glob
import sys
import time

from train import announce

for _ in range(100):
    if glob.glob("saved-*"):
        break
    time.sleep(0.1)
if sys.argv[1:] == ["gpu"]:
    announce()
    time.sleep(15)
for part in range(4):
    time.sleep(1)
    print("part", part, flush=True)
open("uploaded", "w").close()
