package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.cli.app.AppCommand;
import io.slipway.cli.command.CommandLines;
import io.slipway.cli.connection.Context;
import io.slipway.cli.job.JobCommand;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CommandTreeTest {
    private static Set<String> verbs(String noun, Class<?> type, String called) {
        return CommandTree.noun(noun, type, called, CommandLines.factory(Context.ofProcess()))
                .getSubcommands()
                .keySet();
    }

    @Test
    void createsOnlyTheCalledVerb() {
        assertThat(verbs("app", AppCommand.class, "show")).containsExactly("show");
        assertThat(verbs("job", JobCommand.class, "runs")).containsExactly("runs", "history");
    }

    @Test
    void createsAllVerbsForSuggestions() {
        assertThat(verbs("app", AppCommand.class, "shw")).contains("list", "show", "exec");
    }
}
