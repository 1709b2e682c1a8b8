package org.corelink.feature.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MetricLinesTest {
    @Test
    void escapesInLabelValuesAreDecoded() {
        String text = """
            vllm:running{model_name="my \\"odd\\\\ model"} 1
            vllm:running{model_name="C:\\\\new\\n$1}"} 1
            vllm:running{model_name="a\\tb"} 1
            """;
        assertThat(MetricLines.parse(text, "vllm:").values("model_name"))
                .containsExactly("my \"odd\\ model", "C:\\new\n$1}", "a\\tb");
    }
}
