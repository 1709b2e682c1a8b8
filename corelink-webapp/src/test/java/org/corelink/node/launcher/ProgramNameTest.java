package org.corelink.node.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.corelink.shared.PrintableText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgramNameTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        python3 train.py                                        | train.py
        /usr/bin/python3.12 -u /home/anna/train.py --token=abc  | train.py
        python3 -m vllm serve --api-key abc                     | vllm
        python -um torch.distributed.run --x                    | torch.distributed.run
        python -mvllm serve                                     | vllm
        python -W ignore -X dev -Wdefault train.py              | train.py
        python --check-hash-based-pycs always train.py          | train.py
        python3 -c print('secret')                              | python3
        python3 -uc print('secret')                             | python3
        python3 - secret                                        | python3
        python3                                                 | python3
        python3 -m                                              | python3
        python3 /srv/app/                                       | app
        /usr/bin/python3 /usr/local/bin/vllm serve              | vllm
        /opt/gromacs/bin/gmx mdrun -s secret.tpr                | gmx
        java -Dkey=secret -jar server.jar                       | java
        bash run.sh secret                                      | bash
        """)
    void theProgramIsNamedAndNoOtherArgument(String commandLine, String name) {
        assertThat(ProgramName.ofLine(commandLine)).isEqualTo(name);
    }

    @Test
    void aScriptMayHaveSpacesInItsName() {
        assertThat(ProgramName.of(List.of("python3", "/home/anna/my train.py", "secret")))
                .isEqualTo("my train.py");
    }

    @Test
    void aProcessThatReplacedItsArgumentsByATextIsNamedByTheFirstWord() {
        assertThat(ProgramName.of(List.of("ray::Trainer token=secret", ""))).isEqualTo("ray::Trainer");
    }

    @Test
    void aHostileNameIsPrintableAndShort() {
        String name = String.valueOf(ProgramName.of(List.of("\u202e\u001b" + "x".repeat(999))));
        assertThat(PrintableText.isPrintable(name, 32)).isTrue();
        assertThat(ProgramName.of(List.of(""))).isNull();
    }
}
