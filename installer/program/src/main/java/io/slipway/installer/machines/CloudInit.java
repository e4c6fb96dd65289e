package io.slipway.installer.machines;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.slipway.installer.host.Shell;
import io.slipway.installer.release.ReleaseArchive;
import io.slipway.runtime.text.ShellQuote;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The user data with which a machine joins. Pure.
 *
 * @param url where machines get the archive of the release
 * @see <a href="https://cloudinit.readthedocs.io/en/latest/reference/modules.html">cloud-init: modules</a>
 */
public record CloudInit(JoinOrder order, ReleaseArchive release, URI url) {
    /** On the machine, until it has joined. Not in {@code /run}, which allows no programs. */
    private static final String FOLDER = "/var/lib/slipway-join";

    private static final String SCRIPT = FOLDER + "/join.sh";

    /** The file, in the format {@code cloud-config}. */
    public String text() {
        Map<String, Object> config = new TreeMap<>(Map.of(
                "write_files", List.of(file(FOLDER + "/order.json", order.text() + "\n"), file(SCRIPT, script())),
                "runcmd", List.of(List.of("sh", SCRIPT))));
        try {
            return "#cloud-config\n# Written by slipway install cloud-init. Keep it secret: it has a join token.\n"
                    + YAMLMapper.builder()
                            .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
                            .enable(YAMLGenerator.Feature.LITERAL_BLOCK_STYLE)
                            .build()
                            .writeValueAsString(config);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Map<String, String> file(String path, String content) {
        return new TreeMap<>(Map.of("path", path, "permissions", "0600", "content", content));
    }

    private String script() {
        return Shell.exports(order.inventory(List.of()).proxyVariables(List.of()))
                + order.hosts()
                        .javaHome()
                        .map(home -> Shell.exports(Map.of("JAVA_HOME", home)))
                        .orElse("")
                + "folder=" + FOLDER
                + "\nurl=" + ShellQuote.always(url.toString())
                + "\nname=" + ShellQuote.always(String.valueOf(release.file().getFileName()))
                + "\ndigest=" + release.id().archive() + "\n"
                + Shell.script(CloudInit.class, "join.sh");
    }
}
