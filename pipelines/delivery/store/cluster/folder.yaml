# What an admin sets up once. The variable repository is the address of this one at Gitea.
folder: {name: delivery}
repositories:
  /shop/store: {url: "${repository}", forge: gitea, secret: shop/forge-token}
packages:
  /registry:
    package: registry
    options:
      node: {program: docker-registry}
      retention: {enabled: true}
