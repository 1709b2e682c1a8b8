package org.corelink.node.owner;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UserNameTest {
    @ParameterizedTest
    @CsvSource({
        "anna, true",
        "anna.smith@lab.example, true",
        "CORP\\anna, true",
        "CORP/anna, true",
        "1003, true",
        "training/bert-0, false",
        "training/, false",
        "hub/jupyter-anna, false",
        "container:anna, false",
        "jupyterhub:anna, false"
    })
    void onlyAccountsCanHaveMailAndTerminals(String user, boolean isAccount) {
        assertThat(UserName.isAccount(user)).isEqualTo(isAccount);
    }

    /** All pages and files have the same name, and the shortest field has 32 characters. */
    @Test
    void longNamesAreCutAtTheirOrigin() {
        assertThat(UserName.ofContainer("x".repeat(100))).hasSize(32).startsWith("container:xx");
        assertThat(UserName.ofJupyterHub("a\u001b\nb")).isEqualTo("jupyterhub:a? b");
    }
}
