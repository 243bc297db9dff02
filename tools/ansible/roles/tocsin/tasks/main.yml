# SPDX-License-Identifier: GPL-2.0-or-later
# What concerns the whole cluster runs once, on the first host of the play.
- name: Look at the node
  ansible.builtin.shell: |
    command -v cmdeploycl >/dev/null || { echo "Tocsin is not installed" >&2; exit 1; }
    uname -n | cut -d . -f 1
    if [ -e /etc/tocsin/cmclconfig ]; then echo configured; else echo new; fi
  register: tocsin_node
  check_mode: false
  changed_when: false
  any_errors_fatal: true

- name: Check that the play has all nodes
  ansible.builtin.assert:
    that:
      - ansible_play_hosts_all | length == ansible_play_batch | length
      - not (tocsin_new and ansible_limit is defined)
    fail_msg: >-
      The role needs all nodes at once: each must answer, serial must not be set, and a cluster is
      not deployed with --limit.
    quiet: true
  run_once: true
  any_errors_fatal: true

- name: Check that all nodes or none are configured
  ansible.builtin.assert:
    that: tocsin_new | length in (0, ansible_play_batch | length)
    fail_msg: >-
      Some nodes have a configuration, and these have none: {{ tocsin_new | join(', ') }}.
      Run tocsin add NODE on a member.
    quiet: true
  run_once: true
  any_errors_fatal: true

- name: Create the directories of the files
  ansible.builtin.command:
    argv: [mkdir, -p, --, "{{ item }}"]
    creates: "{{ item }}"
  loop: "{{ tocsin_files | map(attribute='dest') | map('dirname') | unique }}"
  any_errors_fatal: true

- name: Copy the files
  ansible.builtin.copy:
    src: "{{ item.src }}"
    dest: "{{ item.dest }}"
    mode: "{{ item.mode | default('0755') }}"
    owner: "{{ item.owner | default('root') }}"
    group: "{{ item.group | default('root') }}"
  loop: "{{ tocsin_files }}"
  register: tocsin_copied
  any_errors_fatal: true

- name: Collect the options of each node
  ansible.builtin.set_fact:
    tocsin_node_options: >-
      {{ ['-n', tocsin_node.stdout_lines | first]
         + (['--fence-agent', tocsin_fence_agent] if tocsin_fence_agent else [])
         + (['--fence-file', tocsin_fence_file] if tocsin_fence_file else []) }}

# The page's first token would be lost, or land in Ansible's log.
- name: Deploy the cluster
  ansible.builtin.command:
    argv: >-
      {{ ['cmdeploycl', '--no-page', '-w', tocsin_probing] + (['-t'] if ansible_check_mode else [])
         + (['-c', tocsin_cluster_name] if tocsin_cluster_name else [])
         + (['-q', tocsin_quorum_server] if tocsin_quorum_server else [])
         + (['--sudo', tocsin_sudo_user] if tocsin_sudo_user else [])
         + ansible_play_batch | map('extract', hostvars, 'tocsin_node_options') | flatten }}
  when: tocsin_new | length > 0
  check_mode: false
  changed_when: true
  run_once: true
  any_errors_fatal: true

# In check mode a new cluster does not exist yet, so there is nothing to compare with.
- name: Apply the configuration
  ansible.builtin.import_tasks: apply.yml
  when:
    - tocsin_cluster_file or tocsin_packages
    - not (ansible_check_mode and tocsin_new)
  run_once: true
  any_errors_fatal: true
