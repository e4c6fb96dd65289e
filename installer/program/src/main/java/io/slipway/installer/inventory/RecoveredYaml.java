package io.slipway.installer.inventory;

import io.slipway.yaml.Yaml;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Predicate;

/** The text of a {@code cluster.yaml} from another machine, with the changes that it needs here. Pure. */
public record RecoveredYaml(String text) {
    private static final List<Key> PERSONAL =
            List.of(Key.SSH_USER, Key.SSH_KEY, Key.SSH_KNOWN_HOSTS, Key.SSH_JUMP_HOST, Key.ARCHIVE);

    /** With this login; an empty value changes nothing. */
    public RecoveredYaml withLogin(String user, String key) {
        RecoveredYaml named = user.isEmpty() ? this : with(Key.SSH_USER, user);
        return key.isEmpty() ? named : named.with(Key.SSH_KEY, key);
    }

    /** With the login and the local files of the text that this machine had before. */
    public RecoveredYaml withPersonalOf(String own) {
        RecoveredYaml result = this;
        for (Key key : PERSONAL) {
            result = result.with(key, new RecoveredYaml(own).value(key));
        }
        return result;
    }

    /**
     * Without the names of files that are missing here. SSH then uses its default keys, and the installer its own
     * release.
     *
     * @param copies the folder that has the files of other settings, under the names of their keys
     */
    public RecoveredYaml withoutMissing(Predicate<String> exists, String copies) {
        RecoveredYaml result = this;
        for (Key key : List.of(Key.SSH_KEY, Key.ARCHIVE)) {
            result = exists.test(value(key)) ? result : result.with(key, "");
        }
        for (Key key : List.of(Key.IP_DETECT_FILE, Key.CERTIFICATE, Key.CERTIFICATE_KEY)) {
            String copy = copies + "/" + key.text();
            result = value(key).isEmpty() || exists.test(value(key)) || !exists.test(copy)
                    ? result
                    : result.with(key, copy);
        }
        return result;
    }

    /**
     * With other agents of a role, unless the list is empty. New hosts get the settings of those that leave, in
     * order.
     */
    public RecoveredYaml withAgents(Role role, List<String> addresses) {
        List<HostSpec> known = Form.lists(InventoryYaml.keys(text)).hosts().stream()
                .filter(host -> host.is(role))
                .toList();
        if (addresses.isEmpty()
                || known.stream().map(HostSpec::address).toList().equals(addresses)) {
            return this;
        }
        Queue<HostSpec> leaving = new ArrayDeque<>(known);
        leaving.removeIf(host -> addresses.contains(host.address()));
        StringBuilder list = new StringBuilder();
        for (String address : addresses) {
            Optional<HostSpec> same = known.stream()
                    .filter(host -> host.address().equals(address))
                    .findFirst();
            list.append("\n  - ").append(YamlText.host(address, same.or(() -> Optional.ofNullable(leaving.poll()))));
        }
        return new RecoveredYaml(
                YamlText.replaced(text, role == Role.AGENT ? Key.AGENTS : Key.PUBLIC_AGENTS, list.toString()));
    }

    private String value(Key key) {
        Map<String, Yaml> fields = InventoryYaml.keys(text);
        Yaml field = fields.get(fields.containsKey(key.text()) ? key.text() : key.dcos());
        return field != null && field.isScalar() ? field.text() : "";
    }

    private RecoveredYaml with(Key key, String value) {
        return value.equals(value(key))
                ? this
                : new RecoveredYaml(YamlText.replaced(text, key, value.isEmpty() ? "" : " " + YamlText.word(value)));
    }
}
