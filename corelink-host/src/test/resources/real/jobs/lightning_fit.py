"""Lightning starts the second rank itself."""
import os
import time

import pytorch_lightning as pl
import torch

import stand_in


class Regression(pl.LightningModule):
    def __init__(self):
        super().__init__()
        self.weight = torch.nn.Parameter(torch.ones(1))

    def on_train_start(self):
        stand_in.use(stand_in.gpu_of(self.local_rank))

    def training_step(self, batch, index):
        time.sleep(1)
        if self.trainer.strategy.reduce_boolean_decision(stand_in.is_due()):
            stand_in.end(self.local_rank)
            self.trainer.should_stop = True
        return (self.weight * batch).square().mean()

    def configure_optimizers(self):
        return torch.optim.SGD(self.parameters(), lr=0.001)


devices = len(os.environ["TEST_GPUS"].split(","))
trainer = pl.Trainer(accelerator="cpu", devices=devices, strategy="ddp" if devices > 1 else "auto", max_epochs=1, barebones=True)
trainer.fit(Regression(), torch.utils.data.DataLoader(torch.ones(100_000)))
