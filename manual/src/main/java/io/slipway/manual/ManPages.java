package io.slipway.manual;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.ListBlock;
import org.commonmark.node.Node;

/** The command reference as man pages: {@code slipway.1}, and one page for each command with its subcommands. */
final class ManPages {
    private ManPages() {}

    /** The contents of the files, by their names. */
    static Map<String, String> files(Page reference, String version) {
        Map<String, StringBuilder> pages = new TreeMap<>();
        StringBuilder main = begin("slipway", "Runs a cluster, and the apps and packages on it", version);
        StringBuilder commands = new StringBuilder(".SH COMMANDS\n");
        StringBuilder page = main;
        for (Page.Section section : Page.sections(reference.parse())) {
            String title = section.title();
            int level = section.heading().getLevel();
            if (title.equals("Contents")) {
                continue;
            } else if (level == 2 && Character.isLowerCase(title.charAt(0))) {
                String summary = Nodes.text(section.blocks().get(0)).replaceFirst("\\.( .*)?$", "");
                page = begin("slipway-" + title, summary, version);
                pages.put("slipway-" + title, page);
                commands.append(".TP\n.BR " + line("slipway-" + title + " (1)") + line(summary + "."));
            } else if (level > 1) {
                page.append(".SS " + line(title));
            }
            for (Node block : section.blocks()) {
                page.append(roff(block));
            }
        }
        Map<String, String> files = new TreeMap<>();
        pages.forEach((name, text) -> files.put(name + ".1", text + ".SH SEE ALSO\n.BR slipway (1)\n"));
        files.put(
                "slipway.1", main + commands.toString() + ".SH SEE ALSO\n.B slipway help topics\nlists the manual.\n");
        return files;
    }

    private static StringBuilder begin(String name, String summary, String version) {
        return new StringBuilder(".TH " + name.toUpperCase(Locale.ROOT) + " 1 \"\" \"Slipway " + version + "\"\n")
                .append(".nh\n.ad l\n.SH NAME\n" + name + " \\- " + line(summary) + ".SH DESCRIPTION\n");
    }

    private static String roff(Node block) {
        StringBuilder text = new StringBuilder();
        if (block instanceof FencedCodeBlock code) {
            text.append(".PP\n.RS 2\n.nf\n");
            code.getLiteral().lines().forEach(one -> text.append(line(one)));
            text.append(".fi\n.RE\n");
        } else if (block instanceof TableBlock table) {
            List<List<String>> rows = Nodes.rows(table);
            for (List<String> row : rows.subList(1, rows.size())) {
                text.append(".TP\n\\fB" + line(row.get(0)).strip() + "\\fR\n" + line(row.get(1)));
                for (int i = 2; i < row.size(); i++) {
                    text.append(
                            row.get(i).isEmpty() ? "" : line("(" + rows.get(0).get(i) + ": " + row.get(i) + ")"));
                }
            }
        } else if (block instanceof ListBlock) {
            Nodes.children(block)
                    .forEach(item ->
                            text.append(".IP \\(bu 2\n" + line(Nodes.text(item).strip())));
        } else {
            text.append(".PP\n" + line(Nodes.text(block)));
        }
        return text.toString();
    }

    /** Dashes and quotes stay those of ASCII, so that examples can be pasted. */
    private static String line(String text) {
        String escaped = text.replace("\\", "\\e")
                .replace("-", "\\-")
                .replace("'", "\\(aq")
                .replace("~", "\\(ti");
        return (escaped.startsWith(".") ? "\\&" : "") + escaped + "\n";
    }
}
