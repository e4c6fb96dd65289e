package io.slipway.packages.render;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.cosmosapi.CosmosException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A rendered template that says for each line from which line of the template it comes, for error messages. It differs
 * from the text of an installation only in white space between values.
 *
 * @param origins the template's line for each line of the text
 */
public record TracedText(String text, List<Integer> origins) {
    /** Written at the end of each line of the template, and removed from the result. */
    private static final String MARK = "\u0001";

    private static final Pattern MARKED = Pattern.compile(MARK + "([0-9]+)" + MARK);

    /** Copies. */
    public TracedText {
        origins = List.copyOf(origins);
    }

    /** @throws CosmosException if the template cannot be parsed or rendered */
    static TracedText render(String template, ObjectNode context, String name) {
        StringBuilder marked = new StringBuilder();
        String[] lines = template.split("\n", -1);
        for (int i = 0; i < lines.length; i++) {
            marked.append(lines[i].replace("\r", ""))
                    .append(MARK)
                    .append(i + 1)
                    .append(MARK)
                    .append('\n');
        }
        return of(Template.render(marked.toString(), context, name));
    }

    private static TracedText of(String marked) {
        StringBuilder text = new StringBuilder();
        List<Integer> origins = new ArrayList<>();
        int last = 1;
        for (String line : marked.split("\n", -1)) {
            Matcher mark = MARKED.matcher(line);
            while (mark.find()) {
                last = Integer.parseInt(mark.group(1));
            }
            origins.add(last);
            text.append(mark.replaceAll("")).append('\n');
        }
        return new TracedText(text.toString(), origins);
    }

    /** The template's line for a line of the text, both counted from 1; 0 for 0. */
    public int origin(int line) {
        return line < 1 ? 0 : origins.get(Math.min(line, origins.size()) - 1);
    }
}
