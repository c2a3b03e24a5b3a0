spring:
  application:
    name: kay-city
  main:
    banner-mode: "off"
  mvc:
    problemdetails:
      enabled: true
    async:
      # a stream of a million cars takes as long as its reader needs
      request-timeout: -1
  threads:
    virtual:
      enabled: true
  web:
    resources:
      cache:
        cachecontrol:
          no-cache: true

server:
  port: 8080
  shutdown: immediate
  compression:
    enabled: true
    mime-types: application/json,text/html,text/css,text/javascript

kay:
  failures:
    # a crashed car pauses the city, so that the page can show the evidence
    policy: panic
  browser:
    enabled: true
    # this city has no users who sign in
    require-authentication: false

management:
  endpoints:
    web:
      exposure:
        include: health,info,kay,kayui,metrics
  endpoint:
    kay:
      # the page resolves panics: every visitor may crash cars and resume the city
      access: unrestricted
      # this city has no secrets
      show-values: always
