"""upload.py SOURCE TARGET: copies a file in twenty parts, one each second."""
import sys
import time
from pathlib import Path

data = Path(sys.argv[1]).read_bytes()
size = len(data) // 20 + 1
with open(sys.argv[2], "wb", buffering=0) as target:
    for part in range(20):
        time.sleep(1)
        target.write(data[part * size:(part + 1) * size])
        print("uploaded part", part)
