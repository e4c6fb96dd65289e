package io.slipway.universe.cassandra.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StatementsTest {
    private static List<String> split(String text) throws IOException {
        Statements statements = new Statements(new StringReader(text), begun -> {});
        List<String> all = new ArrayList<>();
        for (Optional<String> next = statements.next(); next.isPresent(); next = statements.next()) {
            all.add(next.get());
        }
        return all;
    }

    @Test
    void semicolonsInTextsCommentsAndBatchesEndNothing() throws IOException {
        assertThat(split("a 'it''s;--' \"x;\" '';; -- no; it's\nb $$;'$$ /* ; */1-2/3; // end"))
                .containsExactly("a 'it''s;--' \"x;\" ''", "b $$;'$$  1-2/3");
        assertThat(split("begin batch a; b 'apply batch'; APPLY\nBATCH; c"))
                .containsExactly("begin batch a; b 'apply batch'; APPLY\nBATCH", "c");
    }

    @Test
    void commandsOfTheShellEndWithTheirLine() throws IOException {
        assertThat(split("consistency all -- safe\r\nselect\nexit\nfrom t;\nexit\r\n"))
                .containsExactly("consistency all", "select\nexit\nfrom t", "exit");
    }

    @Test
    void refusesWhatDoesNotEnd() {
        assertThatThrownBy(() -> split("a;\nb 'c;\nd;")).hasMessage("line 2: the closing ' is missing.");
        assertThatThrownBy(() -> split("'" + "x".repeat(2 << 20))).hasMessageContaining("longer than 1 MiB");
    }
}
