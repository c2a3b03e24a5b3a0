# Beside the profile "pods", for kubernetes/shop.yaml.
spring.ssl.bundle.pem.pods:
  reload-on-update: true
  keystore: {certificate: /etc/shop/tls.crt, private-key: /etc/shop/tls.key}
  truststore: {certificate: /etc/shop/ca.crt}

kay.cluster.ssl-bundle: pods

management.server.port: 8081
