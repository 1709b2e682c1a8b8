#!/usr/bin/env python3
"""A pretend training run for `corelink demo`. It needs no GPU, and fails as real ones do."""
import argparse
import math
import os
import time

SAMPLES = 2048


def train_step(step: int, lr: float, batch: int) -> float:
    if batch > 256:
        raise RuntimeError(f"CUDA out of memory. Tried to allocate {batch / 32:.2f} GiB")
    if lr >= 1e-3 and step > 3:
        raise ValueError(f"loss is NaN at step {step}")
    return 0.3 + 2.2 * math.exp(-step * lr * 300)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--lr", type=float, default=1e-4)
    parser.add_argument("--batch", type=int, default=256)
    parser.add_argument("--steps", type=int, help="one per second; by default, one epoch")
    args = parser.parse_args()
    steps = args.steps or math.ceil(SAMPLES / args.batch)
    print(f"Training on pretend GPU {os.environ.get('CUDA_VISIBLE_DEVICES', 'none')}", flush=True)
    for step in range(1, steps + 1):
        time.sleep(1)
        print(f"step {step}/{steps}  loss {train_step(step, args.lr, args.batch):.3f}", flush=True)


if __name__ == "__main__":
    main()
