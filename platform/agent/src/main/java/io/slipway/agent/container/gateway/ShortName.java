package io.slipway.agent.container.gateway;

/**
 * A name that has a virtual IP in a group.
 *
 * @param domain the one that the group's tasks search
 */
public record ShortName(String name, String domain) {
    String full() {
        return name + "." + domain;
    }
}
