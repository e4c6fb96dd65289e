package io.slipway.installerchecks;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.Commands;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** A real Gitea on a test host, with one user and her repository. */
record Gitea(TestHost host) {
    private static final String LOGIN = "ann:open-sesame";

    private static final String START = """
            set -e
            useradd --create-home git
            cat >~git/app.ini <<END
            RUN_USER = git
            WORK_PATH = /home/git
            [server]
            HTTP_ADDR = %1$s
            ROOT_URL = http://%1$s:3000/
            DISABLE_SSH = true
            OFFLINE_MODE = true
            [database]
            DB_TYPE = sqlite3
            [security]
            INSTALL_LOCK = true
            [webhook]
            ALLOWED_HOST_LIST = %2$s
            DELIVER_TIMEOUT = 60
            [cron.update_checker]
            ENABLED = false
            END
            chown git ~git/app.ini
            gitea='/usr/local/bin/gitea --config /home/git/app.ini'
            runuser -u git -- $gitea migrate >/dev/null
            runuser -u git -- $gitea admin user create --username ann --password open-sesame --email ann@example.com \\
              --must-change-password=false
            systemd-run --unit gitea --uid git $gitea web
            """;

    /** Starts it on a host that has git. Its webhooks can only go to {@code receiver}. */
    static Gitea start(TestHost host, String receiver) throws IOException {
        host.copy(Path.of("/opt/gitea/bin/gitea").toRealPath(), "/usr/local/bin/gitea");
        host.script(START.formatted(host.address(), receiver));
        Gitea gitea = new Gitea(host);
        String probe = "curl -fs http://" + host.address() + ":3000/api/healthz || true";
        Commands.await(
                "Gitea to answer", Duration.ofMinutes(2), () -> host.root(probe).isEmpty() ? null : true);
        gitea.post("user/repos", "{'name':'store','default_branch':'main'}");
        return gitea;
    }

    /** The address to read the repository. */
    String repository() {
        return "http://" + host.address() + ":3000/ann/store.git";
    }

    /** The address to push to it. */
    String remote() {
        return repository().replace("//", "//" + LOGIN + "@");
    }

    /** Reports pushes to main and pull requests, as the field {@code payload} of a form. */
    void addWebhook(String url, String authorization) {
        post("repos/ann/store/hooks", """
                {'type':'gitea','active':true,'branch_filter':'main','events':['push','pull_request_only','pull_request_sync'],
                 'authorization_header':'%s','config':{'url':'%s','content_type':'form'}}""".formatted(authorization, url));
    }

    /** Returns its number. */
    int openPullRequest(String branch) {
        JsonNode opened = TwoTeams.parse(
                post("repos/ann/store/pulls", "{'title':'%s','head':'%1$s','base':'main'}".formatted(branch)));
        return opened.path("number").asInt();
    }

    /** Forks the repository, adds a file there, and returns the name of that branch for a pull request. */
    String branchOfAFork() {
        post("orgs", "{'username':'others'}");
        post("repos/ann/store/forks", "{'organization':'others'}");
        post("repos/others/store/contents/NOTE", "{'content':'aGk=','new_branch':'note'}");
        return "others:note";
    }

    /** Gitea refuses that while it still looks for conflicts. */
    void merge(int number) {
        String merge = curl("repos/ann/store/pulls/" + number + "/merge", "{'Do':'merge'}");
        Commands.await(
                "the merge",
                Duration.ofMinutes(2),
                () -> host.root(merge + " && echo merged || true").contains("merged") ? true : null);
    }

    private String post(String path, String body) {
        return host.root(curl(path, body));
    }

    private String curl(String path, String body) {
        return "curl -sS --fail-with-body -u %s -H 'Content-Type: application/json' -d '%s' http://%s:3000/api/v1/%s"
                .formatted(LOGIN, body.replace('\'', '"'), host.address(), path);
    }
}
