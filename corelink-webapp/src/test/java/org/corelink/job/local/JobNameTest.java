package org.corelink.job.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobNameTest {
    /** Words are separated by spaces, and a tilde is a space within a word. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        python3 -u /home/anna/train.py --config other.py           | train.py
        python -W ignore -m vllm.entrypoints.api_server --key x    | vllm.entrypoints.api_server
        python -c print(secret)                                    | python
        ./build/bench --out result.py                              | bench
        bash -eu pipeline.sh fit.py                                | pipeline.sh
        bash -lc source~env.sh~&&~cd~src;~python~train.py~>log     | train.py
        sh -c sleep~5                                              | sh
        env A=1 nohup nice -n 5 timeout 2h python train.py         | train.py
        timeout -s INT 30 ./bench secret                           | bench
        taskset -c 0-3 numactl --membind=0 ollama serve            | ollama
        conda run -n torch --no-capture-output python -m lab.train | lab.train
        uv run --with numpy train.py                               | train.py
        uv run pytest                                              | pytest
        torchrun --nproc-per-node 8 --standalone pretrain.py       | pretrain.py
        python -m torch.distributed.run --nnodes 2 -m lab.train    | lab.train
        accelerate launch --config_file a.yaml sft.py --hf-token x | sft.py
        mpirun -np 4 -x TOKEN=a.py python3.12 train.py             | train.py
        docker run -e TOKEN=secret --gpus all image                | docker
        papermill in.ipynb out.ipynb                               | in.ipynb
        python my~script.py                                        | my script.py
        """)
    void nameIsTheScriptBehindWrappers(String command, String name) {
        assertThat(JobName.of(Stream.of(command.split(" ", -1))
                        .map(word -> word.replace('~', ' '))
                        .toList()))
                .isEqualTo(name);
    }
}
