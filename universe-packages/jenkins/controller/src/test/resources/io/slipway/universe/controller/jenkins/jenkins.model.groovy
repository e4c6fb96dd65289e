package jenkins.model

import hudson.security.SecurityRealm

class Jenkins {
    private static final Jenkins ONE = new Jenkins()
    SecurityRealm securityRealm = SecurityRealm.NO_AUTHENTICATION
    Object authorizationStrategy
    int numExecutors = 2
    boolean saved
    File rootDir
    String systemMessage

    static Jenkins get() { ONE }
    void save() { saved = true }
}

class JenkinsLocationConfiguration {
    private static final JenkinsLocationConfiguration ONE = new JenkinsLocationConfiguration()
    String url
    boolean saved

    static JenkinsLocationConfiguration get() { ONE }
    void save() { saved = true }
}
