/**
 * The whole pipeline of a declared repository. It builds the Dockerfile, and applies the folder with the variables env
 * and image: a pull request as its preview, and the released branch to staging and then as a canary to production.
 *
 *   slipwayPipeline()
 *   slipwayPipeline folder: 'deploy', steps: ['10:5m'], test: { sh 'make check' }
 */
def call(Map given = [:]) {
    Map options = [folder: 'deploy', agent: 'images', steps: ['10:2m', '50:2m'], buildArgs: [:], test: {}]
    for (name in given.keySet()) {
        if (!options.containsKey(name)) {
            error('slipwayPipeline has no option ' + name + '; expected ' + options.keySet().join(', '))
        }
    }
    options += given
    if (!env.SLIPWAY_REPOSITORY) {
        error("slipwayPipeline needs the job of a repository that a folder declares in 'repositories'")
    }
    properties([disableConcurrentBuilds()])
    String preview = env.SLIPWAY_PREVIEW
    Map apply = [folder: options.folder, prune: true, credentials: 'slipway-token']
    String image
    String commit
    node(options.agent) {
        commit = checkout(scm).GIT_COMMIT
        withEnv(['GIT_COMMIT=' + commit]) {
            stage('Test') { options.test.call() }
            stage('Image') {
                withCredentials([string(credentialsId: 'slipway-token', variable: 'SLIPWAY_TOKEN')]) {
                    String registry = env.REGISTRY ?: sh(script: 'slipway image registry', returnStdout: true).trim()
                    image = slipwayBuildImage(name: registry + env.SLIPWAY_REPOSITORY, buildArgs: options.buildArgs)
                }
            }
            stage(preview ? 'Preview' : 'Staging') {
                String name = preview ? preview.tokenize('/')[-1] : 'staging'
                slipwayApply(apply + [vars: [env: name, image: image], preview: preview != null])
            }
        }
    }
    if (!preview) {
        stage('Production') {
            withEnv(['GIT_COMMIT=' + commit]) {
                slipwayApply(apply + [vars: [env: 'production', image: image], agent: options.agent, strategy: 'canary',
                        steps: options.steps, askOnce: true,
                        approve: 'The canary cannot go on by itself; the log says why. Give it all requests?'])
            }
        }
    }
}
