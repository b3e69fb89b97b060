heat_template_version: 2018-08-31
description: A pool of Swarm workers that swarmctl grows and shrinks. docs/openstack.md explains it.

parameters:
  pool: {type: string, default: default}
  image: {type: string, description: An image with Docker}
  flavor: {type: string}
  network: {type: string}
  manager: {type: string, description: The address of the manager on which swarmctl runs}
  join_token: {type: string, hidden: true}
  hook_secret: {type: string, hidden: true}
  idle_cpu_nanoseconds: {type: number, default: 60000000000, description: "CPU time of a machine in 5 minutes; this is 0.2 CPUs"}

resources:
  workers:
    type: OS::Heat::AutoScalingGroup
    properties:
      # Machines must come one at a time, so that the oldest in Heat is also the oldest in the swarm.
      min_size: 1
      max_size: 10
      resource:
        type: OS::Nova::Server
        properties:
          image: {get_param: image}
          flavor: {get_param: flavor}
          networks: [{network: {get_param: network}}]
          metadata: {metering.server_group: {get_param: "OS::stack_id"}}
          user_data_format: RAW
          user_data:
            str_replace:
              params:
                POOL: {get_param: pool}
                JOIN_TOKEN: {get_param: join_token}
                MANAGER: {get_param: manager}
              template: |
                #!/bin/sh -e
                mkdir -p /etc/docker
                echo '{"labels": ["pool=POOL", "lifecycle=ephemeral"]}' >/etc/docker/daemon.json
                systemctl restart docker
                # Containers must not read this script, with its token, from the metadata service.
                iptables -I DOCKER-USER -d 169.254.169.254 -j REJECT
                docker swarm join --token JOIN_TOKEN MANAGER:2377

  scale_out:
    type: OS::Heat::ScalingPolicy
    properties: {auto_scaling_group_id: {get_resource: workers}, adjustment_type: change_in_capacity, scaling_adjustment: 1}

  scale_in:
    type: OS::Heat::ScalingPolicy
    properties: {auto_scaling_group_id: {get_resource: workers}, adjustment_type: change_in_capacity, scaling_adjustment: -1}

  # The alarm asks swarmctl. It must never call scale_in itself.
  idle:
    type: OS::Aodh::GnocchiAggregationByResourcesAlarm
    properties:
      metric: cpu
      aggregation_method: rate:mean
      granularity: 300
      evaluation_periods: 3
      comparison_operator: lt
      threshold: {get_param: idle_cpu_nanoseconds}
      resource_type: instance
      repeat_actions: true
      query:
        str_replace:
          template: '{"=": {"server_group": "STACK"}}'
          params: {STACK: {get_param: "OS::stack_id"}}
      alarm_actions:
        - str_replace:
            template: http://MANAGER:8889/scale-in-request?pool=POOL&secret=SECRET
            params: {MANAGER: {get_param: manager}, POOL: {get_param: pool}, SECRET: {get_param: hook_secret}}

outputs:
  scale_out_url: {value: {get_attr: [scale_out, alarm_url]}}
  scale_in_url: {value: {get_attr: [scale_in, alarm_url]}}
