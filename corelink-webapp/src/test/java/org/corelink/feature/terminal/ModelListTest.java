package org.corelink.feature.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneOffset;
import java.util.List;
import java.util.OptionalInt;
import org.corelink.shared.JsonObject;
import org.corelink.ui.terminal.ClientTerminal;
import org.junit.jupiter.api.Test;

class ModelListTest {

    private static final ClientTerminal PIPE =
            new ClientTerminal(OptionalInt.empty(), false, ZoneOffset.UTC.getRules());

    private static List<String> lines(String models) {
        return ModelList.lines(JsonObject.read("{\"models\":[" + models + "]}"), PIPE);
    }

    @Test
    void eachModelHasALineAndItsProblemBelow() {
        assertThat(lines("""
            {"name":"qwen3-32b","engine":"vLLM","host":"ws3","gpus":[0,1],"use":"3 requests","reach":"network",
             "address":"http://ws3:8000/v1","cost":"0.42 EUR per million tokens"},
            {"name":"llama3.3:70b","engine":"Ollama","host":"ws7","gpus":[2],"use":"in use",
             "problem":"38 % of it runs on the CPU.","remark":"No key."},
            {"engine":"llama.cpp","host":"ws1","gpus":[0],"use":"n/a","reach":"node",
             "address":"http://localhost:8080/v1"}\
            """))
                .containsExactly(
                        "qwen3-32b     ws3 GPU 0, 1  vLLM       3 requests  http://ws3:8000/v1",
                        "    0.42 EUR per million tokens",
                        "llama3.3:70b  ws7 GPU 2     Ollama     in use      n/a",
                        "  ! 38 % of it runs on the CPU.",
                        "    No key.",
                        "n/a           ws1 GPU 0     llama.cpp  n/a         http://localhost:8080/v1 (only from ws1"
                                + " itself)");
        assertThat(lines("")).containsExactly("No models are being served.");
    }

    @Test
    void idleServersAndUnlistedModelsComeLast() {
        assertThat(ModelList.lines(JsonObject.read("""
            {"models":[{"name":"tiny","engine":"Ollama","host":"ws7","gpus":[],"use":"in use"}],
             "idleServers":[{"engine":"Ollama","host":"ws1","address":"http://10.0.0.1:11434/v1"}],
             "unlisted":[{"host":"ws7","count":72}]}
            """), PIPE))
                .containsExactly(
                        "tiny               ws7  Ollama  in use                   n/a",
                        "no model on a GPU  ws1  Ollama  loads models on request  http://10.0.0.1:11434/v1",
                        "and 72 more on ws7");
    }
}
