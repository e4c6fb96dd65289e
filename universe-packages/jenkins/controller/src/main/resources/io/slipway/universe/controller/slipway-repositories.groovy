// Slipway replaces this file at each start. Gives each declared repository its job, and each build its credentials.
import com.cloudbees.hudson.plugins.folder.computed.DefaultOrphanedItemStrategy
import com.cloudbees.hudson.plugins.folder.computed.PeriodicFolderTrigger
import com.cloudbees.plugins.credentials.CredentialsProvider
import com.cloudbees.plugins.credentials.CredentialsScope
import com.cloudbees.plugins.credentials.impl.UsernamePasswordCredentialsImpl
import groovy.json.JsonOutput
import groovy.json.JsonSlurperClassic
import hudson.EnvVars
import hudson.ExtensionList
import hudson.ProxyConfiguration
import hudson.model.EnvironmentContributor
import hudson.model.Item
import hudson.model.ItemGroup
import hudson.model.Job
import hudson.model.Run
import hudson.model.TaskListener
import hudson.model.listeners.ItemListener
import hudson.model.listeners.RunListener
import hudson.util.Secret
import java.util.concurrent.TimeUnit
import java.util.logging.Logger
import jenkins.branch.BranchSource
import jenkins.model.Jenkins
import jenkins.scm.api.SCMFileSystem
import jenkins.scm.api.SCMHead
import jenkins.scm.api.SCMRevisionAction
import jenkins.scm.api.mixin.ChangeRequestSCMHead
import jenkins.scm.impl.trait.WildcardSCMHeadFilterTrait
import jenkins.util.Timer
import org.jenkinsci.plugin.gitea.GiteaSCMSource
import org.jenkinsci.plugins.github_branch_source.GitHubSCMSource
import org.jenkinsci.plugins.plaincredentials.impl.StringCredentialsImpl
import org.jenkinsci.plugins.workflow.cps.CpsFlowDefinition
import org.jenkinsci.plugins.workflow.multibranch.SCMBinder
import org.jenkinsci.plugins.workflow.multibranch.WorkflowMultiBranchProject
import org.springframework.security.core.Authentication

def given = new JsonSlurperClassic().parse(new File(System.getProperty('slipway.launch'), 'repositories.json'))
Cluster.trust = given.trust
given.repositories.each { Repository.ALL[it.job] = new Repository(declared: it) }

ExtensionList.lookup(CredentialsProvider).add(new RepositoryCredentials())
ExtensionList.lookup(EnvironmentContributor).add(new BuildVariables())
ExtensionList.lookup(RunListener).add(new StandardPipeline())
ExtensionList.lookup(ItemListener).add(new ClosedPullRequests())

// The job of a repository that is no longer declared keeps its builds.
Jenkins.get().getItems(WorkflowMultiBranchProject)
        .findAll { it.description == Repository.DESCRIPTION && !Repository.ALL[it.name] }
        .each { it.makeDisabled(true) }
Repository.ALL.values()*.setUp()
Repository.checkAll()
Repository.ALL.values().each { it.project().scheduleBuild2(0) }
Timer.get().scheduleWithFixedDelay({ Repository.checkAll() } as Runnable, 1, 1, TimeUnit.MINUTES)
System.setProperty('slipway.ready.repositories', 'true')

class Http {
    /** Returns status and body. */
    static Map send(URLConnection connection, String method, String authorization, Map body = null) {
        connection.requestMethod = method
        connection.connectTimeout = 10000
        connection.readTimeout = 30000
        connection.setRequestProperty('Authorization', authorization)
        if (body != null) {
            connection.doOutput = true
            connection.setRequestProperty('Content-Type', 'application/json')
            connection.outputStream.withWriter('UTF-8') { it << JsonOutput.toJson(body) }
        }
        int status = connection.responseCode
        String text = (status < 400 ? connection.inputStream : connection.errorStream)?.getText('UTF-8')
        return [status: status, body: text?.startsWith('{') ? new JsonSlurperClassic().parseText(text) : [:]]
    }
}

class Cluster {
    static String trust

    static Map ask(String method, String path, String token, Map body = null) {
        def connection = new URL(System.getenv('SLIPWAY_URL') + path).openConnection(Proxy.NO_PROXY)
        Map answer = Http.send(connection, method, 'token=' + token, body)
        if (answer.status >= 300) {
            throw new IllegalStateException('Slipway answers ' + path + ' with ' + answer.status + ': ' +
                    (answer.body.description ?: answer.body.message ?: 'no reason'))
        }
        return answer.body
    }

    /** A new token of the team's account; with a preview, one that is only for that. */
    static String token(String preview) {
        String identity = new File(System.getenv('SLIPWAY_IDENTITY_FILE')).text
        return ask('POST', '/acs/api/v1/auth/exchange', identity, [token: identity, trust: trust, preview: preview]).token
    }
}

class Repository {
    static final Map<String, Repository> ALL = [:]
    static final String DESCRIPTION = 'Declared in a folder of Slipway, which replaces changes of its source.'
    static final String LOGIN = 'slipway-forge'

    Map declared
    /** Until the forge has said otherwise, its token counts as one that can push. */
    volatile boolean pushes = true
    volatile String warning

    /** That of a multibranch job, or of one of its branches. */
    static Repository of(Item item) {
        def project = item instanceof Job ? item.parent : item
        return project instanceof WorkflowMultiBranchProject && project.parent instanceof Jenkins ? ALL[project.name] : null
    }

    WorkflowMultiBranchProject project() {
        return Jenkins.get().getItem(declared.job)
    }

    String token() {
        return new File(declared.token).text.trim()
    }

    boolean isReleased(Job job) {
        def head = SCMHead.HeadByItem.findHead(job)
        return head != null && !(head instanceof ChangeRequestSCMHead) && head.name == declared.branch
    }

    /** The path of a pull request's preview; null for any other job. */
    String preview(Job job) {
        def head = SCMHead.HeadByItem.findHead(job)
        return head instanceof ChangeRequestSCMHead ? declared.previews + head.id : null
    }

    void setUp() {
        def project = project() ?: Jenkins.get().createProject(WorkflowMultiBranchProject, declared.job)
        if (project.description != DESCRIPTION) {
            project.description = DESCRIPTION
            project.projectFactory.scriptPath = 'Dockerfile'
            project.orphanedItemStrategy = new DefaultOrphanedItemStrategy(true, '', '')
            project.addTrigger(new PeriodicFolderTrigger('5m')) // for lost webhooks
        }
        def source = declared.gitea ? new GiteaSCMSource(declared.server, declared.owner, declared.name)
                : new GitHubSCMSource(declared.owner, declared.name)
        if (!declared.gitea) {
            source.apiUri = declared.api
        }
        source.id = project.SCMSources ? project.SCMSources[0].id : 'slipway' // another id would build all again
        source.credentialsId = LOGIN
        source.traits = traits(source.getClass())
        project.sourcesList = [new BranchSource(source)]
        project.makeDisabled(false)
        project.save()
    }

    /** Both plugins have these classes. A pull request is built as it is, so the controller checks nothing out. */
    private List traits(Class source) {
        def named = { String name -> source.classLoader.loadClass(source.package.name + '.' + name) }
        List traits = [
            named('BranchDiscoveryTrait').newInstance(3),
            named('OriginPullRequestDiscoveryTrait').newInstance(2),
            new WildcardSCMHeadFilterTrait(declared.branch + ' PR-*', '')
        ]
        if (declared.forks) {
            def nobody = named('ForkPullRequestDiscoveryTrait$TrustNobody').newInstance()
            traits << named('ForkPullRequestDiscoveryTrait').newInstance(2, nobody)
        }
        return traits
    }

    static void checkAll() {
        Map answers = [:]
        ALL.values().each { one ->
            String before = one.warning
            try {
                one.warning = one.check(answers)
            } catch (Exception failure) {
                one.warning = 'its forge cannot be reached: ' + failure.getClass().simpleName
            }
            if (one.warning && one.warning != before) {
                Logger.getLogger('slipway').warning(one.declared.job + ': ' + one.warning)
            }
        }
        System.setProperty('slipway.warnings',
                ALL.values().findAll { it.warning }.collect { it.declared.job + ': ' + it.warning }.join('\n'))
    }

    /** Asks the forge about a repository with this one's token, once in each round of checks. */
    private Map ask(Map answers, Repository about, String path) {
        String address = "${declared.api}/repos/${about.declared.owner}/${about.declared.name}${path}"
        return answers.computeIfAbsent([address, token()]) {
            Http.send(ProxyConfiguration.open(new URL(address)), 'GET', 'token ' + token())
        }
    }

    /** Returns what is wrong, or null. */
    private String check(Map answers) {
        Map answer = ask(answers, this, '')
        if (answer.status != 200) {
            return 'its forge answers with ' + answer.status + '; check its url, and the token in its secret'
        }
        def writable = ALL.values().find { other ->
            Map seen = other.declared.api == declared.api ? ask(answers, other, '') : [status: 404]
            seen.status != 404 && seen.body.permissions?.push != false
        }
        pushes = writable != null
        // Jenkins only builds commits that have this file. StandardPipeline decides what then runs.
        def status = { String name -> ask(answers, this, '/contents/' + name + '?ref=' + declared.branch).status }
        String file = status('Dockerfile') == 200 ? 'Dockerfile' : status('Jenkinsfile') == 200 ? 'Jenkinsfile' : null
        if (file && project().projectFactory.scriptPath != file) {
            project().projectFactory.scriptPath = file
            project().save()
            project().scheduleBuild2(0)
        }
        if (!file && ask(answers, this, '/branches/' + declared.branch).status == 404) {
            return "it has no branch '" + declared.branch + "'; its default branch is '" + answer.body.default_branch + "'"
        }
        return pushes && answer.body.private ? 'its token can push to ' + writable.declared.name + ', so pull requests do not' +
                ' get it, and cannot check out this private repository; use the token of an account that can only read' : null
    }
}

/** Builds never see what gets these tokens, and each gets only that of its own branch. */
class RepositoryCredentials extends CredentialsProvider {
    String getDisplayName() { 'Slipway' }

    List getCredentialsInItemGroup(Class type, ItemGroup group, Authentication who, List requirements) {
        return group instanceof Item ? getCredentialsInItem(type, group, who, requirements) : []
    }

    List getCredentialsInItem(Class type, Item item, Authentication who, List requirements) {
        def repository = Repository.of(item)
        if (repository == null || (item instanceof Job && repository.pushes && !repository.isReleased(item))) {
            return []
        }
        def login = new UsernamePasswordCredentialsImpl(CredentialsScope.GLOBAL, Repository.LOGIN, '', 'token', repository.token())
        return type.isInstance(login) ? [login] : []
    }

    def getCredentialByIdInItem(String id, Class type, Item item, Authentication who, List requirements) {
        def repository = Repository.of(item)
        if (id != 'slipway-token' || repository == null || !(item instanceof Job) || !type.isAssignableFrom(StringCredentialsImpl)) {
            return getCredentialsInItem(type, item, who, requirements).find { it.id == id }
        }
        String preview = repository.preview(item)
        return preview == null && !repository.isReleased(item) ? null
                : new StringCredentialsImpl(CredentialsScope.GLOBAL, id, '', Secret.fromString(Cluster.token(preview)))
    }
}

class BuildVariables extends EnvironmentContributor {
    void buildEnvironmentFor(Job job, EnvVars variables, TaskListener log) {
        def repository = Repository.of(job)
        if (repository != null) {
            variables.put('SLIPWAY_REPOSITORY', '/' + repository.declared.previews.tokenize('/')[0] + '/' + repository.declared.job)
            variables.put('SLIPWAY_FORKS', repository.declared.forks.toString())
            variables.putIfNotNull('SLIPWAY_PREVIEW', repository.preview(job))
        }
    }
}

/** A commit without a Jenkinsfile runs the library's pipeline. A fork has the Jenkinsfile of its target. */
class StandardPipeline extends RunListener<Run> {
    StandardPipeline() { super(Run) }

    void onStarted(Run run, TaskListener log) {
        def repository = Repository.of(run.parent)
        if (repository == null) {
            return
        }
        run.parent.definition = new SCMBinder('Jenkinsfile')
        if (repository.warning) {
            log.logger.println('Warning for this repository: ' + repository.warning)
        }
        def source = repository.project().SCMSources[0]
        def head = SCMHead.HeadByItem.findHead(run.parent)
        def revision = SCMRevisionAction.getRevision(source, run) ?: source.fetch(head, log)
        def trusted = source.getTrustedRevision(revision, log)
        def files = SCMFileSystem.of(source, trusted.head, trusted)
        try {
            if (files != null && !files.child('Jenkinsfile').exists()) {
                log.logger.println('This commit has no Jenkinsfile, so it gets slipwayPipeline().')
                if (run.getAction(SCMRevisionAction) == null) {
                    run.addAction(new SCMRevisionAction(source, revision))
                }
                run.parent.definition = new CpsFlowDefinition("@Library('slipway') _\nslipwayPipeline()", true)
            }
        } finally {
            files?.close()
        }
    }
}

/** Jenkins deletes the job of a pull request that was merged or closed. If this fails, the preview expires. */
class ClosedPullRequests extends ItemListener {
    void onDeleted(Item item) {
        def repository = item instanceof Job ? Repository.of(item) : null
        if (repository != null && item.name ==~ /PR-\d+/) {
            String path = repository.declared.previews + item.name.substring(3)
            String token = Cluster.token(path)
            Cluster.ask('GET', '/slipway/v1/folders?check=false&path=' + path, token).folders
                    .findAll { it.path == path && it.preview }
                    .each { Cluster.ask('DELETE', '/slipway/v1/folders/' + it.name + '/preview?path=' + path, token) }
        }
    }
}
