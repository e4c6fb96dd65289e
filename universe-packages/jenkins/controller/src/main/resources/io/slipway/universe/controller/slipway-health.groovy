// Slipway replaces this file at each start. Serves /slipway-health/, which needs no login.
import groovy.json.JsonOutput
import hudson.model.UnprotectedRootAction
import jenkins.model.Jenkins
import org.kohsuke.stapler.HttpResponse

Jenkins.get().actions.add(new SlipwayHealth())

/** Jenkins only logs a plugin or a start script that fails, and then serves its pages as usual. */
class SlipwayHealth implements UnprotectedRootAction {
    String getIconFileName() { null }

    String getDisplayName() { null }

    String getUrlName() { 'slipway-health' }

    static List<String> faults() {
        def failed = Jenkins.get().pluginManager.failedPlugins*.name
        List<String> faults = failed ? ['plugins have failed to load: ' + failed.take(5).join(', ')] : []
        def launch = new File(System.getProperty('slipway.launch'))
        if (new File(launch, 'repositories.json').exists()) {
            faults += ['pull-requests', 'repositories'].findAll { System.getProperty('slipway.ready.' + it) == null }
                    .collect { 'the start script slipway-' + it + '.groovy has failed' }
        }
        return faults
    }

    HttpResponse doIndex() {
        List<String> faults = faults()
        def warnings = (System.getProperty('slipway.warnings') ?: '').tokenize('\n')
        return { request, response, node ->
            response.setStatus(faults ? 503 : 200)
            response.setContentType('application/json')
            response.getWriter().print(JsonOutput.toJson([faults: faults, warnings: warnings]))
        } as HttpResponse
    }
}
