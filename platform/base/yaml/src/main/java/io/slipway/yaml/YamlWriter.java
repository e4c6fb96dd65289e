package io.slipway.yaml;

import java.math.BigDecimal;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.representer.Representer;

/** Writes YAML for people. Text that looks like another type gets quotes. */
public final class YamlWriter {
    /** Typographic quotes are refused as a mistake, and other line ends would be read as newlines. */
    private static final Pattern RISKY = Pattern.compile("[\\p{Pi}\\p{Pf}\\p{Zl}\\p{Zp}\\x{201E}\\x{85}\\r]");

    private YamlWriter() {}

    /** Writes maps, lists, strings, booleans and numbers. No map or list may occur twice. */
    public static String write(Object value) {
        DumperOptions options = new DumperOptions();
        options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
        options.setIndentWithIndicator(true);
        options.setIndicatorIndent(2);
        options.setSplitLines(false);
        options.setNonPrintableStyle(DumperOptions.NonPrintableStyle.ESCAPE);
        Representer quoting = new Representer(options) {
            @Override
            protected Node representScalar(Tag tag, String text, DumperOptions.ScalarStyle style) {
                return super.representScalar(
                        tag,
                        tag.equals(Tag.FLOAT) ? new BigDecimal(text).toPlainString() : text,
                        RISKY.matcher(text).find() || YamlReader.needsQuotes(text)
                                ? DumperOptions.ScalarStyle.DOUBLE_QUOTED
                                : style);
            }
        };
        return new org.yaml.snakeyaml.Yaml(quoting, options).dump(value);
    }
}
