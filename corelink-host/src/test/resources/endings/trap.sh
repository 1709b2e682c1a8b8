#!/bin/bash
# trap.sh COMMAND: runs it after SIGTERM, instead of the second training.
trap 'eval "$1"; exit 143' TERM
python3 train.py
python3 train.py
