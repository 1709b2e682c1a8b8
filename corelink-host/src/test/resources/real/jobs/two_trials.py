"""Runs two trainings one after the other, and starts no more after SIGTERM. A training saves on SIGTERM, or when the file "finish" exists."""
import os
import signal
import subprocess
import sys
import time

stopping = []
signal.signal(signal.SIGTERM, lambda *_: stopping.append(True))
lr = sys.argv[2]


def train():
    import torch

    sys.path.append("/opt/jobs")
    from stand_in import use

    model = torch.nn.Linear(4, 1)
    optimizer = torch.optim.SGD(model.parameters(), float(lr))
    batches = iter(torch.utils.data.DataLoader(torch.randn(10_000, 4), num_workers=1, multiprocessing_context="fork"))
    use(os.environ["CUDA_VISIBLE_DEVICES"])
    with open("started", "a") as file:
        print(lr, file=file)
    while not stopping and not os.path.exists("finish"):
        model(next(batches)).square().sum().backward()
        optimizer.step()
        time.sleep(0.5)
    time.sleep(5)
    next(batches)
    torch.save(model.state_dict(), f"{lr}.pt")


if "trial" in sys.argv:
    train()
else:
    for _ in range(2):
        if not stopping:
            subprocess.call([sys.executable, *sys.argv, "trial"])
