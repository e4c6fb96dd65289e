package io.slipway.yaml;

import org.yaml.snakeyaml.DumperOptions;

/** Writes YAML for people. Text that looks like another type gets quotes. */
public final class YamlWriter {
    private YamlWriter() {}

    /** Writes maps, lists, strings, booleans and numbers. No map or list may occur twice. */
    public static String write(Object value) {
        DumperOptions options = new DumperOptions();
        options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
        options.setIndentWithIndicator(true);
        options.setIndicatorIndent(2);
        options.setSplitLines(false);
        options.setNonPrintableStyle(DumperOptions.NonPrintableStyle.ESCAPE);
        return new org.yaml.snakeyaml.Yaml(options).dump(value);
    }
}
