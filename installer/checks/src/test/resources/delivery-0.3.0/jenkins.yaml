packages:
  /shop/jenkins:
    package: jenkins
    options:
      service: {account-token: shop/deploy-token}
  /shop/agents:
    package: jenkins-agents
    options:
      service: {account-token: shop/deploy-token}
      controller: {app: /shop/jenkins, token: shop/jenkins/pool-token, connection: websocket}
      templates: >-
        [{"name": "images", "build_images": true, "cache": 4096, "maximum": 2,
          "env": {"REGISTRY": "${registry}:31500"}}]
