# What an admin sets up once. The variable registry is the address of the agent that stores the images.
folder: {name: cluster}
teams:
  shop:
    accounts: {deploy: developer}
    limits: {cpus: 12, mem: 16Gi}
    hosts: ["*.shop.example.com"]
policies:
  /shop: {rules: [allow build-images]}
secrets:
  shop/deploy-token: {tokenOf: "ci:shop:deploy"}
packages:
  /edge:
    package: edge
    options:
      service: {public: false} # leave this out if the cluster has public agents
  /registry:
    package: registry
    options:
      service: {host: "${registry}"}
      node: {program: docker-registry}
      security: {teams: true}
      retention: {enabled: true}
