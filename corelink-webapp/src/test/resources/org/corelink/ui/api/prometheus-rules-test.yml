rule_files: [prometheus-rules.yml]
evaluation_interval: 1m
tests:
  # Two consoles report the same GPU, and another site has a node with the same id.
  - interval: 1m
    input_series:
      - {series: 'corelink_gpu_info{instance="a",node="1",host="ws1",gpu="0",model="H200",uuid="GPU-1"}', values: '1x5'}
      - {series: 'corelink_gpu_info{instance="b",node="1",host="ws1",gpu="0",model="H200",uuid="GPU-1"}', values: '1x5'}
      - {series: 'corelink_gpu_info{instance="c",site="berlin",node="1",host="b1",gpu="0",model="A100",uuid="GPU-2"}', values: '1x5'}
      - {series: 'corelink_gpu_utilization_ratio{instance="a",node="1",host="ws1",gpu="0"}', values: '0.5x5'}
      - {series: 'corelink_gpu_utilization_ratio{instance="b",node="1",host="ws1",gpu="0"}', values: '0.5x5'}
      - {series: 'corelink_gpu_utilization_ratio{instance="c",site="berlin",node="1",host="b1",gpu="0"}', values: '0.25x5'}
      - {series: 'corelink_gpu_memory_used_bytes{instance="a",node="1",host="ws1",gpu="0"}', values: '1048576x5'}
      - {series: 'corelink_gpu_memory_total_bytes{instance="a",node="1",host="ws1",gpu="0"}', values: '3145728x5'}
    promql_expr_test:
      - expr: DCGM_FI_DEV_GPU_UTIL
        eval_time: 3m
        exp_samples:
          - {labels: 'DCGM_FI_DEV_GPU_UTIL{node="1",gpu="0",uuid="GPU-1",UUID="GPU-1",Hostname="ws1",modelName="H200",job="corelink",instance="ws1",index="0",name="H200",device="nvidia0"}', value: 50}
          - {labels: 'DCGM_FI_DEV_GPU_UTIL{site="berlin",node="1",gpu="0",uuid="GPU-2",UUID="GPU-2",Hostname="b1",modelName="A100",job="corelink",instance="b1",index="0",name="A100",device="nvidia0"}', value: 25}
      - expr: DCGM_FI_DEV_FB_FREE
        eval_time: 3m
        exp_samples:
          - {labels: 'DCGM_FI_DEV_FB_FREE{node="1",gpu="0",uuid="GPU-1",UUID="GPU-1",Hostname="ws1",modelName="H200",job="corelink",instance="ws1",index="0",name="H200",device="nvidia0"}', value: 2}
  # The dashboards of the exporters select a node by job and instance. One console reports both nodes.
  - interval: 1m
    input_series:
      - {series: 'corelink_gpu_info{instance="ws1:8443",job="x",node="1",host="ws1",gpu="0",model="H200",uuid="GPU-1",driver_version="580"}', values: '1x9'}
      - {series: 'corelink_gpu_info{instance="ws1:8443",job="x",node="2",host="ws2",gpu="0",model="H200",uuid="GPU-2",driver_version="580"}', values: '1x9'}
      - {series: 'corelink_gpu_info{instance="ws1:8443",job="x",node="2",host="ws2",gpu="1",model="H200",uuid="GPU-3",driver_version="580"}', values: '1x9'}
      - {series: 'corelink_gpu_temperature_celsius{instance="ws1:8443",job="x",node="1",host="ws1",gpu="0"}', values: '60x9'}
      - {series: 'corelink_gpu_temperature_celsius{instance="ws1:8443",job="x",node="2",host="ws2",gpu="0"}', values: '70x9'}
      - {series: 'corelink_gpu_memory_used_bytes{instance="ws1:8443",job="x",node="2",host="ws2",gpu="1"}', values: '1048576x9'}
      - {series: 'corelink_gpu_memory_total_bytes{instance="ws1:8443",job="x",node="2",host="ws2",gpu="1"}', values: '4194304x9'}
      - {series: 'corelink_gpu_energy_joules_total{instance="ws1:8443",job="x",node="2",host="ws2",gpu="1"}', values: '0+60x9'}
      - {series: 'corelink_gpu_throttled{instance="ws1:8443",job="x",node="2",host="ws2",gpu="1",reason="power-cap"}', values: '1x9'}
    promql_expr_test:
      - {expr: 'count by (instance) (DCGM_FI_DEV_GPU_TEMP)', eval_time: 8m, exp_samples: [{labels: '{instance="ws1"}', value: 1}, {labels: '{instance="ws2"}', value: 1}]}
      - {expr: 'avg(DCGM_FI_DEV_GPU_TEMP{instance=~"ws2", gpu=~"0"})', eval_time: 8m, exp_samples: [{labels: '{}', value: 70}]}
      - {expr: 'count by (job) (nvidia_smi_index)', eval_time: 8m, exp_samples: [{labels: '{job="corelink"}', value: 3}]}
      - {expr: 'sum by (uuid) (nvidia_smi_index{job="corelink", instance="ws2"})', eval_time: 8m, exp_samples: [{labels: '{uuid="GPU-2"}', value: 0}, {labels: '{uuid="GPU-3"}', value: 1}]}
      - expr: 'sum by (name, index, driver_version) (nvidia_smi_gpu_info{job="corelink", instance="ws1"})'
        eval_time: 8m
        exp_samples: [{labels: '{name="H200",index="0",driver_version="580"}', value: 1}]
      - expr: 'sum by (index, name) (nvidia_smi_memory_used_bytes{instance="ws2"} / nvidia_smi_memory_total_bytes{instance="ws2"} * on (uuid) group_left (index, name) nvidia_smi_gpu_info{instance="ws2"})'
        eval_time: 8m
        exp_samples: [{labels: '{index="1",name="H200"}', value: 0.25}]
      - {expr: 'sum(rate(nvidia_smi_energy_joules_total{uuid="GPU-3", instance="ws2"}[5m]))', eval_time: 8m, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'sum(nvidia_smi_clocks_event_reasons_sw_power_cap{uuid="GPU-3", instance="ws2"})', eval_time: 8m, exp_samples: [{labels: '{}', value: 1}]}
  # A node that died, and one that was stopped.
  - interval: 1m
    input_series:
      - {series: 'corelink_node_problem_start_timestamp_seconds{instance="a",node="1",host="ws1",problem="down",gpu=""}', values: '_ 1x9'}
      - {series: 'corelink_node_problem_start_timestamp_seconds{instance="a",node="2",host="ws2",problem="gpu-lost",gpu="3"}', values: '0x10'}
      - {series: 'corelink_node_problem_start_timestamp_seconds{instance="b",node="2",host="ws2",problem="gpu-lost",gpu="3"}', values: '5x10'}
      - {series: 'corelink_node_problem_start_timestamp_seconds{instance="a",node="3",host="ws3",problem="gpu-lost",gpu=""}', values: '5x10'}
      - {series: 'corelink_node_problem_start_timestamp_seconds{instance="a",node="3",host="ws3",problem="mount",gpu=""}', values: '5x20'}
    alert_rule_test:
      - {eval_time: 2m, alertname: CoreLinkNodeDown, exp_alerts: []}
      - eval_time: 4m
        alertname: CoreLinkNodeDown
        exp_alerts: [{exp_labels: {severity: critical, node: '1', host: ws1}, exp_annotations: {summary: ws1 is offline}}]
      - eval_time: 2m
        alertname: CoreLinkGpuLost
        exp_alerts: [{exp_labels: {severity: critical, node: '2', host: ws2, gpu: '3'}, exp_annotations: {summary: GPU 3 on ws2 is lost or reports an error}}]
      - eval_time: 2m
        alertname: CoreLinkGpuProblem
        exp_alerts: [{exp_labels: {severity: critical, node: '3', host: ws3}, exp_annotations: {summary: "The GPUs on ws3 can't be read, or one is missing"}}]
      - eval_time: 15m
        alertname: CoreLinkProblem
        exp_alerts: [{exp_labels: {severity: warning, node: '3', host: ws3, problem: mount}, exp_annotations: {summary: 'ws3 needs attention (mount)'}}]
