package io.slipway.cosmosapi;

import java.util.List;

/** The media types of the package API, in Cosmos' notation. */
public final class MediaTypes {
    /** All errors. */
    public static final String ERROR = "application/vnd.dcos.package.error+json;charset=utf-8;version=v1";

    /** The response of {@code /capabilities}. */
    public static final String CAPABILITIES = "application/vnd.dcos.capabilities+json;charset=utf-8;version=v1";

    /** A repository with packages up to packaging version 3.0. */
    public static final String REPOSITORY_V3 = "application/vnd.dcos.universe.repo+json;charset=utf-8;version=v3";

    /** A repository with packages up to packaging version 4.0. */
    public static final String REPOSITORY_V4 = "application/vnd.dcos.universe.repo+json;charset=utf-8;version=v4";

    /** A repository with packages up to packaging version 5.0. */
    public static final String REPOSITORY_V5 = "application/vnd.dcos.universe.repo+json;charset=utf-8;version=v5";

    /** All types of repositories, best first. */
    public static final List<String> REPOSITORY = List.of(REPOSITORY_V5, REPOSITORY_V4, REPOSITORY_V3);

    private MediaTypes() {}

    /** The type of a message of the package API, such as {@code search-request} and 1. */
    public static String ofPackage(String kind, int version) {
        return "application/vnd.dcos.package." + kind + "+json;charset=utf-8;version=v" + version;
    }

    /** The type of a message of the service API, such as {@code describe-request} and 1. */
    public static String ofService(String kind, int version) {
        return "application/vnd.dcos.service." + kind + "+json;charset=utf-8;version=v" + version;
    }

    /** The type of one package of a repository. */
    public static String ofDefinition(int version) {
        return "application/vnd.dcos.universe.package+json;charset=utf-8;version=v" + version;
    }
}
