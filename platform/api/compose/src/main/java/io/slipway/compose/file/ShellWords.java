package io.slipway.compose.file;

import io.slipway.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;

/** Converts between a command line and its words. */
public final class ShellWords {
    private ShellWords() {}

    /** Compose runs no shell: it only knows quotes and backslashes, and stops at the first operator. */
    static Yaml split(Yaml line, Notes notes) {
        List<Yaml> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        String text = line.text() + " ";
        boolean begun = false;
        char quote = 0;
        char substitutionEnd = 0; // `...` and $(...) stay in one word
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (quote == 0 && c == substitutionEnd) {
                substitutionEnd = 0;
            } else if (quote == 0 && substitutionEnd == 0 && (c == '`' || text.startsWith("$(", i))) {
                substitutionEnd = c == '`' ? c : ')';
            }
            if (quote == 0 && substitutionEnd == 0 && " \t\r\n;&|<>".indexOf(c) >= 0) {
                if (begun && !(c == '>' && word.toString().matches("[0-9]"))) {
                    words.add(line.withText(word.toString()));
                }
                if (c > ' ') {
                    notes.add(
                            line, "the command ends before '" + c + "', as in Compose; for a shell write sh -c '...'");
                    break;
                }
                word.setLength(0);
                begun = false;
                continue;
            }
            begun = true;
            if (c == '\\' && quote != '\'' && i + 2 < text.length()) {
                char escaped = text.charAt(++i);
                word.append(escaped == 'n' ? '\n' : escaped == 't' ? '\t' : escaped);
            } else if (c == quote || (quote == 0 && (c == '"' || c == '\''))) {
                quote = quote == 0 ? c : 0;
            } else {
                word.append(c);
            }
        }
        if (quote != 0 || substitutionEnd != 0) {
            throw line.wrong("the command has no closing " + (quote != 0 ? quote : substitutionEnd));
        }
        return line.withItems(words);
    }
}
