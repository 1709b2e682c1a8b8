"""Trains with Lightning and with a Hugging Face Trainer, and leaves it to them where the results go."""
import pytorch_lightning as pl
import torch
import transformers

STEPS, RESUME = 2, False


class Regression(pl.LightningModule):
    def __init__(self):
        super().__init__()
        self.weight = torch.nn.Parameter(torch.ones(1))

    def forward(self, x):
        return {"loss": (self.weight * x).square().mean()}

    def training_step(self, batch, index):
        return self(**batch)["loss"]

    def configure_optimizers(self):
        return torch.optim.SGD(self.parameters(), lr=0.001)


samples = [{"x": torch.ones(1)}] * 100
pl.Trainer(accelerator="cpu", max_steps=STEPS).fit(Regression(), torch.utils.data.DataLoader(samples))
arguments = transformers.TrainingArguments(use_cpu=True, max_steps=STEPS, report_to="none")
transformers.Trainer(Regression(), arguments, train_dataset=samples).train(resume_from_checkpoint=RESUME)
