"""A real training with data loaders, which saves with torch.save when it gets SIGTERM. It fails if a loader dies first."""
import os
import signal
import sys
import time

import torch
from train import announce


def train(rank=0):
    stopping = []
    signal.signal(signal.SIGTERM, lambda *_: stopping.append(True))
    model = torch.nn.Linear(4, 1)
    batches = iter(torch.utils.data.DataLoader(torch.randn(10_000, 4), num_workers=1, multiprocessing_context="fork"))
    model(next(batches)).sum().backward()
    announce()
    while not stopping:
        time.sleep(0.1)
    time.sleep(5)
    model(next(batches)).sum().backward()
    torch.save(model.state_dict(), f"{os.getpid()}.pt")
    model.load_state_dict(torch.load(f"{os.getpid()}.pt"))
    open(f"saved-{os.getpid()}", "w").close()
    sys.exit(int(os.environ.get("CODE", 0)))


if __name__ == "__main__":
    if sys.argv[1:] == ["spawn"]:
        torch.multiprocessing.spawn(train)
    else:
        train()
