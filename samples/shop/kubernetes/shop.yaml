# The shop as a plain Deployment. ../README.md says how to make its image and its two secrets.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 3
  selector:
    matchLabels: {app: shop}
  strategy:
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  template:
    metadata:
      labels: {app: shop}
    spec:
      terminationGracePeriodSeconds: 90 # to finish requests and hand over its domains
      automountServiceAccountToken: false
      enableServiceLinks: false # Spring would read SHOP_PORT and its like as properties
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: shop}
      containers:
        - name: shop
          image: shop:0.1.0
          # No certificate can name the addresses of future pods, but a wildcard covers their DNS names.
          command:
            - bash
            - -c
            - exec java -jar /shop.jar --kay.cluster.host="${POD_IP//[.:]/-}.$POD_NAMESPACE.pod.cluster.local"
          envFrom:
            - secretRef: {name: shop-database}
          env:
            - name: POD_IP
              valueFrom:
                fieldRef: {fieldPath: status.podIP}
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef: {fieldPath: metadata.namespace}
            - {name: SPRING_PROFILES_ACTIVE, value: "pods,kubernetes"}
          ports:
            - {name: http, containerPort: 8080}
            - {name: management, containerPort: 8081}
            - {name: kay, containerPort: 7400}
          startupProbe:
            httpGet: {path: /actuator/health/liveness, port: management}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 150
          livenessProbe: # stays up while the database is away, as a restart would not help
            httpGet: {path: /actuator/health/liveness, port: management}
            timeoutSeconds: 5
          readinessProbe:
            httpGet: {path: /actuator/health/readiness, port: management}
            periodSeconds: 2
            timeoutSeconds: 2
          lifecycle:
            preStop: # the Service learns of the end a little later than the pod
              sleep: {seconds: 5}
          resources:
            requests: {cpu: 250m, memory: 1Gi} # an update needs room for five pods: one starts while one still ends
            limits: {memory: 1Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: cache, mountPath: /tmp}
            - {name: tls, mountPath: /etc/shop, readOnly: true}
      volumes:
        - name: cache
          emptyDir: {}
        - name: tls
          secret: {secretName: shop-tls}
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  selector: {app: shop}
  ports:
    - {name: http, port: 80, targetPort: http}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: shop
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: shop}
---
# Other pods reach the shop, but not the actuator, which shows all values. Probes and port-forward still do.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: shop
spec:
  podSelector:
    matchLabels: {app: shop}
  ingress:
    - ports: [{port: http}]
    - ports: [{port: kay}]
      from:
        - podSelector:
            matchLabels: {app: shop}
