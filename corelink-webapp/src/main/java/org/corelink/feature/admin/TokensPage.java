package org.corelink.feature.admin;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.corelink.auth.access.TokenFile;
import org.corelink.auth.access.TokenFile.LastUse;
import org.corelink.auth.access.TokenFile.TokenInfo;
import org.corelink.cluster.Quantity;
import org.corelink.shared.Impure;
import org.corelink.shared.files.SettingsFile;
import org.corelink.ui.context.Console;

/** Admin › API tokens. */
@Impure
@Named
@RequestScoped
public class TokensPage {
    private final List<TokenRow> rows;
    private final String problem;
    private final String file;

    @Inject
    public TokensPage(Console console) {
        TokenFile tokens = console.get(TokenFile.class);
        rows = tokens.list().stream().map(TokenRow::of).toList();
        problem = SettingsFile.summary(tokens.problems());
        file = tokens.path().toString();
    }

    public List<TokenRow> getRows() {
        return rows;
    }

    /** Why tokens in the file are ignored; empty if none are. */
    public String getProblem() {
        return problem;
    }

    public String getFile() {
        return file;
    }

    /**
     * A row of the table.
     *
     * @param name empty for a token without one
     * @param used empty if no use was recorded
     */
    public record TokenRow(String id, int line, String name, String role, String used, String address) {
        static TokenRow of(TokenInfo token) {
            return new TokenRow(
                    token.id(),
                    token.line(),
                    token.access().name(),
                    token.access().role().roleName(),
                    token.lastUse().map(use -> Quantity.time(use.time())).orElse(""),
                    token.lastUse().map(LastUse::address).orElse(""));
        }
    }
}
